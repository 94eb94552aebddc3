package org.bandeng.nlu;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the build's models in a folder, and trains one again only if its examples, the learning code or the JVM's flags change. */
final class ModelCache {

    /** A class file names the classes that it uses in this form. */
    private static final Pattern OWN_CLASS = Pattern.compile("org/bandeng/[\\w/$]+");

    private final Path folder;
    private final UUID method;
    private final Set<Path> used = ConcurrentHashMap.newKeySet();

    /** @param classes the folder of the main classes */
    ModelCache(Path folder, Path classes) throws IOException {
        this.folder = Files.createDirectories(folder);
        SortedMap<String, String> code = new TreeMap<>();
        collect(CharacterModel.class.getName().replace('.', '/'), classes, code);
        this.method = hash(code + " " + ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    /** Reads a class and all that it uses. */
    private static void collect(String name, Path classes, Map<String, String> code) throws IOException {
        Path file = classes.resolve(name + ".class");
        if (!code.containsKey(name) && Files.exists(file)) {
            code.put(name, Files.readString(file, ISO_8859_1));
            for (MatchResult other : OWN_CLASS.matcher(code.get(name)).results().toList()) {
                collect(other.group(), classes, code);
            }
        }
    }

    /** @param cost the inverse regularisation strength */
    CharacterModel train(Map<String, List<String>> examples, boolean extended, double cost) {
        Path file = folder.resolve(hash(method + " " + cost + " " + TrainedModels.key(examples, extended)) + ".bin");
        used.add(file);
        try {
            return Files.exists(file) ? read(file) : write(CharacterModel.train(examples, extended, cost), file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes the models that nobody has asked for. */
    void prune() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(each -> !used.contains(each)).toList()) {
                Files.delete(file);
            }
        }
    }

    private static CharacterModel read(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            return CharacterModel.read(in);
        }
    }

    /** An interrupted build must leave no half model behind. */
    private CharacterModel write(CharacterModel model, Path file) throws IOException {
        Path part = Files.createTempFile(folder, "model", ".part");
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(part)))) {
            model.write(out);
        }
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        return model;
    }

    private static UUID hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
    }
}
