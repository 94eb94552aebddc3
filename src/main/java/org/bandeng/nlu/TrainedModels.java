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
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import lombok.extern.slf4j.Slf4j;
import org.springframework.core.io.ClassPathResource;

/**
 * Character models, keyed by their training examples. The build writes the models for the packaged examples, so
 * start-up only has to read them.
 */
@Slf4j
public final class TrainedModels {

    /** The resource with the packaged models. */
    static final String FILE = "understanding/models.bin";

    /** The version of the file format and of the training method. Changing it invalidates older files. */
    private static final int VERSION = 2;

    private final Map<UUID, CharacterModel> models;

    private TrainedModels(Map<UUID, CharacterModel> models) {
        this.models = models;
    }

    public static TrainedModels shipped() {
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

    /** Returns a packaged model by name. The application lacks what is needed to train such a model. */
    public CharacterModel named(String name) {
        return Objects.requireNonNull(models.get(key(name)), name);
    }

    static UUID key(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the model for the examples. If there is none, retrains the model that shares the most labels. */
    public CharacterModel get(Map<String, List<String>> examples, boolean extended) {
        CharacterModel known = models.get(key(examples, extended));
        return known != null
                ? known
                : models.values().stream()
                        .max(Comparator.comparingInt(model -> model.sharedLabels(examples.keySet())))
                        .map(model -> model.retrain(examples, extended))
                        .orElseGet(() -> CharacterModel.train(examples, extended));
    }

    /**
     * Returns the model for the examples and caches a newly trained one in a file for the next start-up.
     *
     * @param file holds one model; need not exist
     */
    CharacterModel get(Map<String, List<String>> examples, boolean extended, Path file) {
        if (has(examples, extended)) {
            return get(examples, extended);
        }
        TrainedModels before = load(file);
        if (before.has(examples, extended)) {
            return before.get(examples, extended);
        }
        CharacterModel model = get(examples, extended);
        save(Map.of(key(examples, extended), model), file);
        return model;
    }

    /** Saves a category model for the next start-up, unless it is a packaged one. */
    void save(Map<String, List<String>> examples, CharacterModel model, Path file) {
        if (!has(examples, false)) {
            save(Map.of(key(examples, false), model), file);
        }
    }

    private static TrainedModels load(Path file) {
        if (!Files.exists(file)) {
            return new TrainedModels(Map.of());
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(in);
        } catch (IOException e) {
            log.warn("{} cannot be read; training again takes some seconds", file, e);
            return new TrainedModels(Map.of());
        }
    }

    private static void save(Map<UUID, CharacterModel> models, Path file) {
        try {
            write(models, file);
        } catch (IOException e) {
            log.warn("{} cannot be written; the next start trains again", file, e);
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

    /** Writes the file atomically, because another instance may be reading it. */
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

    /** Hashes the training data. */
    static UUID key(Map<String, List<String>> examples, boolean extended) {
        return UUID.nameUUIDFromBytes(
                (VERSION + " " + extended + " " + new TreeMap<>(examples)).getBytes(StandardCharsets.UTF_8));
    }

    Optional<CharacterModel> find(UUID key) {
        return Optional.ofNullable(models.get(key));
    }
}
