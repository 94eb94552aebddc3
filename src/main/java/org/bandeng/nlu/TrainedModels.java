package org.bandeng.nlu;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;

/**
 * Character models, each found by the examples that it was trained with. Those for the shipped examples come with the program
 * ({@code bin/train} writes them), so that a start only reads them.
 */
final class TrainedModels {

    /** The shipped models, among the resources. */
    static final String FILE = "understanding/models.bin";

    private static final Logger LOG = LoggerFactory.getLogger(TrainedModels.class);

    /** Of the file and of what a model is trained from examples; another number makes older files useless. */
    private static final int VERSION = 1;

    private final Map<UUID, CharacterModel> models;

    private TrainedModels(Map<UUID, CharacterModel> models) {
        this.models = models;
    }

    static TrainedModels shipped() {
        return Shipped.MODELS;
    }

    private static final class Shipped {
        static final TrainedModels MODELS = read();

        private static TrainedModels read() {
            ClassPathResource resource = new ClassPathResource(FILE);
            if (!resource.exists()) {
                return new TrainedModels(Map.of());
            }
            try (InputStream in = resource.getInputStream()) {
                return TrainedModels.read(in);
            } catch (IOException e) {
                throw new UncheckedIOException("The packaged " + FILE + " cannot be read", e);
            }
        }
    }

    /** Whether a model was trained with these examples. */
    boolean has(Map<String, List<String>> examples, boolean extended) {
        return models.containsKey(key(examples, extended));
    }

    /** The shipped model of that name, for whose training more is needed than the program has. */
    CharacterModel named(String name) {
        return Objects.requireNonNull(models.get(key(name)), name);
    }

    static UUID key(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    /** The model for examples; if it is not here, the one that knows most of the labels is retrained. */
    CharacterModel get(Map<String, List<String>> examples, boolean extended) {
        CharacterModel known = models.get(key(examples, extended));
        return known != null
                ? known
                : models.values().stream()
                        .max(Comparator.comparingInt(model -> model.sharedLabels(examples.keySet())))
                        .map(model -> model.retrain(examples, extended))
                        .orElseGet(() -> CharacterModel.train(examples, extended));
    }

    /**
     * The same, with a file for what had to be trained, so that the next start reads it.
     *
     * @param file need not exist; holds one model
     */
    CharacterModel get(Map<String, List<String>> examples, boolean extended, Path file) {
        if (has(examples, extended)) {
            return get(examples, extended);
        }
        TrainedModels before = kept(file);
        if (before.has(examples, extended)) {
            return before.get(examples, extended);
        }
        CharacterModel model = get(examples, extended);
        keep(Map.of(key(examples, extended), model), file);
        return model;
    }

    /** Writes a model of categories for the next start, unless it is a shipped one. */
    void keep(Map<String, List<String>> examples, CharacterModel model, Path file) {
        if (!has(examples, false)) {
            keep(Map.of(key(examples, false), model), file);
        }
    }

    private static TrainedModels kept(Path file) {
        if (!Files.exists(file)) {
            return new TrainedModels(Map.of());
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(in);
        } catch (IOException e) {
            LOG.warn("{} cannot be read; training again takes some seconds", file, e);
            return new TrainedModels(Map.of());
        }
    }

    private static void keep(Map<UUID, CharacterModel> models, Path file) {
        try {
            write(models, file);
        } catch (IOException e) {
            LOG.warn("{} cannot be written; the next start trains again", file, e);
        }
    }

    private static TrainedModels read(InputStream file) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(file));
        if (in.readInt() != VERSION) {
            return new TrainedModels(Map.of());
        }
        Map<UUID, CharacterModel> models = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            models.put(new UUID(in.readLong(), in.readLong()), CharacterModel.read(in));
        }
        return new TrainedModels(models);
    }

    /** Writes a whole file or none: another instance may read it at the same time. */
    static void write(Map<UUID, CharacterModel> models, Path file) throws IOException {
        Path folder = Files.createDirectories(file.toAbsolutePath().getParent());
        Path part = folder.resolve(
                file.getFileName() + "." + ProcessHandle.current().pid());
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(part)))) {
            out.writeInt(VERSION);
            out.writeInt(models.size());
            for (Map.Entry<UUID, CharacterModel> each : new TreeMap<>(models).entrySet()) {
                out.writeLong(each.getKey().getMostSignificantBits());
                out.writeLong(each.getKey().getLeastSignificantBits());
                each.getValue().write(out);
            }
        }
        Files.move(part, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Tells training data apart. */
    static UUID key(Map<String, List<String>> examples, boolean extended) {
        return UUID.nameUUIDFromBytes(
                (VERSION + " " + extended + " " + new TreeMap<>(examples)).getBytes(StandardCharsets.UTF_8));
    }
}
