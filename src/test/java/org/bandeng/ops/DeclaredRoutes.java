package org.bandeng.ops;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.MethodMetadata;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;

/** Reads the mappings of the controllers from class files, so that those of the sandbox are among them. */
public final class DeclaredRoutes {

    private DeclaredRoutes() {}

    /** Returns lines such as {@code GET /inbox} for the classes below a folder or in a jar's root. */
    public static Set<String> in(Path root) throws IOException {
        Set<String> routes = new TreeSet<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(each -> each.toString().matches(".*org/bandeng/.*\\.class"))
                    .toList()) {
                AnnotationMetadata type = new SimpleMetadataReaderFactory()
                        .getMetadataReader(new ByteArrayResource(Files.readAllBytes(file)))
                        .getAnnotationMetadata();
                String prefix =
                        paths(type.getAnnotations().get(RequestMapping.class)).get(0);
                for (MethodMetadata method : type.getAnnotatedMethods(RequestMapping.class.getName())) {
                    MergedAnnotation<RequestMapping> mapping =
                            method.getAnnotations().get(RequestMapping.class);
                    for (RequestMethod verb : mapping.getEnumArray("method", RequestMethod.class)) {
                        paths(mapping).forEach(path -> routes.add(verb + " " + prefix + path));
                    }
                }
            }
        }
        return routes;
    }

    private static List<String> paths(MergedAnnotation<RequestMapping> mapping) {
        String[] paths = mapping.isPresent() ? mapping.getStringArray("path") : new String[0];
        return paths.length == 0 ? List.of("") : List.of(paths);
    }
}
