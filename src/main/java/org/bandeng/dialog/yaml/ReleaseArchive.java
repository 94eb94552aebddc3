package org.bandeng.dialog.yaml;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** The dialog folders that earlier releases shipped. They tell an office's edits from our own old texts. */
public final class ReleaseArchive {

    /** An update asks for each of its scripts. The texts take megabytes, so they go when memory is short. */
    private static SoftReference<List<Map<String, String>>> unpacked = new SoftReference<>(null);

    private ReleaseArchive() {}

    /** Returns each release's texts by file name, oldest release first. May unpack them, so call it only when needed. */
    public static synchronized List<Map<String, String>> read() {
        List<Map<String, String>> releases = Objects.requireNonNullElseGet(unpacked.get(), ReleaseArchive::unpackAll);
        unpacked = new SoftReference<>(releases);
        return releases;
    }

    private static List<Map<String, String>> unpackAll() {
        try {
            Resource[] archives = new PathMatchingResourcePatternResolver(ReleaseArchive.class.getClassLoader())
                    .getResources("classpath*:releases/*.zip");
            Arrays.sort(archives, Comparator.comparing(archive -> String.valueOf(archive.getFilename())));
            List<Map<String, String>> releases = new ArrayList<>();
            for (Resource archive : archives) {
                releases.add(unpack(archive));
            }
            return List.copyOf(releases);
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged scripts of earlier releases cannot be read", e);
        }
    }

    private static Map<String, String> unpack(Resource archive) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(archive.getInputStream())) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    texts.put(
                            entry.getName().replaceFirst(".*/", ""),
                            new String(zip.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return Collections.unmodifiableMap(texts);
    }
}
