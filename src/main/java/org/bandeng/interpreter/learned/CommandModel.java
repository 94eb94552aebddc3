package org.bandeng.interpreter.learned;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.bandeng.interpreter.command.Label;
import org.bandeng.interpreter.command.Verb;
import org.springframework.core.io.ClassPathResource;

/**
 * One linear model that scores all commands against each other. A feature's hash selects a row of the table. The row has a
 * weight for each kind of command, one for each family of verbs, which its kinds share, and one that all commands with a target share.
 */
public final class CommandModel {

    /** The resource that {@code bin/train} writes. */
    public static final String FILE = "understanding/interpreter.bin";

    public static final String ENGLISH_FILE = "understanding/interpreter-english.bin";

    /** The number of weights. Rows overlap, which does no harm while most weights are zero. */
    static final int SIZE = 1 << 23;

    /** The value of each fact. The letters of a part together have the length {@link #LETTERS}. */
    static final float FACT = 0.25f;

    static final float LETTERS = 2f;
    static final float MEANING = 2.5f;

    private static final int VERBS = Verb.values().length;

    private final List<Label> kinds;
    private final int[] verbColumns;
    private final Weights weights;
    private final String trainedOn;

    /** A table of weights. */
    interface Weights {
        float at(int index);

        /** Adds a feature's share to the sums of some columns. */
        default void add(int row, float value, int[] columns, float[] sums) {
            for (int column : columns) {
                sums[column] += value * at(row + column);
            }
        }
    }

    /** Weights of one byte each. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Quantised(byte[] bytes, float unit) implements Weights {

        @Override
        public float at(int index) {
            return unit * bytes[index];
        }

        /** Saves a call for each weight, of which a message needs tens of thousands. */
        @Override
        public void add(int row, float value, int[] columns, float[] sums) {
            for (int column : columns) {
                sums[column] += value * (unit * bytes[row + column]);
            }
        }
    }

    @SuppressWarnings("EnumOrdinal") // The model is trained again whenever a verb is added.
    CommandModel(List<Label> kinds, Weights weights, String trainedOn) {
        this.trainedOn = trainedOn;
        this.kinds = kinds;
        this.verbColumns = kinds.stream()
                .mapToInt(kind -> kinds.size() + family(kind).ordinal())
                .toArray();
        this.weights = weights;
    }

    /** Returns the model that comes with the program. */
    public static CommandModel shipped() {
        return Shipped.MODEL;
    }

    private static final class Shipped {
        static final CommandModel MODEL = read(FILE);
    }

    /** Returns the model for English, which is loaded with the first English message. */
    public static CommandModel english() {
        return English.MODEL;
    }

    private static final class English {
        static final CommandModel MODEL = read(ENGLISH_FILE);
    }

    /** Returns the digest of the turns that it has learned from. */
    public String trainedOn() {
        return trainedOn;
    }

    List<Label> kinds() {
        return kinds;
    }

    int columns() {
        return verbColumns.length + VERBS + 1;
    }

    int verbColumn(int kind) {
        return verbColumns[kind];
    }

    /** The same words mean these commands in different situations, so each learns from the other's turns. */
    private static Verb family(Label kind) {
        return switch (kind.verb()) {
            case ADD_DETAIL -> Verb.COMMENT;
            case CANCEL -> Verb.WITHDRAW;
            case CORRECT -> Verb.RECATEGORIZE;
            case ALL_CLEAR -> Verb.FIXED;
            case UPDATE_EMERGENCY -> kind.kind().equals("hurry") ? Verb.URGE : kind.verb();
            case START -> kind.isReport() ? Verb.START : Verb.REPEAT_QUESTION;
            default -> kind.verb();
        };
    }

    int sharedColumn() {
        return columns() - 1;
    }

    int row(int hash) {
        int mixed = (hash ^ (hash >>> 16)) * 0x85EBCA6B;
        mixed = (mixed ^ (mixed >>> 13)) * 0xC2B2AE35;
        return ((mixed ^ (mixed >>> 16)) >>> 1) % (SIZE - columns());
    }

    /** Calls the consumer with the row and the value of each feature of a span. */
    void forEachFeature(Lattice.Span span, FeatureConsumer consumer) {
        float letter = LETTERS / (float) Math.sqrt(span.letters().length);
        for (int hash : span.letters()) {
            consumer.accept(row(hash), letter);
        }
        for (int hash : span.facts()) {
            consumer.accept(row(hash), FACT);
        }
        for (int i = 0; i < span.meaning().length; i++) {
            consumer.accept(row(-1 - i), MEANING * span.meaning()[i]);
        }
    }

    /** Takes a feature's row and value. */
    interface FeatureConsumer {
        void accept(int row, float value);
    }

    /** Returns the score of each option of a span. */
    double[] scores(Lattice.Span span) {
        BitSet used = new BitSet();
        for (int option = 0; option < span.size(); option++) {
            used.set(span.kind(option));
            used.set(verbColumn(span.kind(option)));
        }
        int[] columns = used.stream().toArray();
        float[] sums = new float[columns()];
        forEachFeature(span, (row, value) -> weights.add(row, value, columns, sums));
        double[] scores = new double[span.size()];
        for (int option = 0; option < scores.length; option++) {
            int kind = span.kind(option);
            scores[option] = sums[kind] + sums[verbColumn(kind)];
            if (span.target(option) >= 0) {
                for (int hash : span.targets().get(span.target(option)).features()) {
                    int row = row(hash);
                    scores[option] += FACT
                            * (weights.at(row + kind)
                                    + weights.at(row + verbColumn(kind))
                                    + weights.at(row + sharedColumn()));
                }
            }
        }
        return scores;
    }

    /** Writes the model with one byte for each weight. */
    public void write(Path file) throws IOException {
        float largest = (float) IntStream.range(0, SIZE)
                .mapToDouble(i -> Math.abs(weights.at(i)))
                .max()
                .orElse(1);
        byte[] bytes = new byte[SIZE];
        for (int i = 0; i < SIZE; i++) {
            bytes[i] = (byte) Math.round(weights.at(i) / largest * Byte.MAX_VALUE);
        }
        try (DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(Files.newOutputStream(file))))) {
            out.writeUTF(trainedOn);
            out.writeInt(kinds.size());
            for (Label kind : kinds) {
                out.writeUTF(kind.verb().name());
                out.writeUTF(kind.kind());
            }
            out.writeFloat(largest / Byte.MAX_VALUE);
            out.write(bytes);
        }
    }

    private static CommandModel read(String file) {
        try (DataInputStream in = new DataInputStream(
                new BufferedInputStream(new GZIPInputStream(new ClassPathResource(file).getInputStream())))) {
            String trainedOn = in.readUTF();
            List<Label> kinds = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                kinds.add(new Label(Verb.valueOf(in.readUTF()), in.readUTF(), "", ""));
            }
            float unit = in.readFloat();
            byte[] bytes = new byte[SIZE];
            in.readFully(bytes);
            return new CommandModel(List.copyOf(kinds), new Quantised(bytes, unit), trainedOn);
        } catch (IOException e) {
            throw new UncheckedIOException("The packaged " + file + " cannot be read", e);
        }
    }
}
