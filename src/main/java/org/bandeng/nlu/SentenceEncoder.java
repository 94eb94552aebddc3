package org.bandeng.nlu;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.core.io.ClassPathResource;

/**
 * Turns a sentence into a vector: sentences of similar meaning have similar vectors, even in other words. It is linear over characters
 * and pairs of characters, and learned from a neural network (docs/understanding.md); it takes some microseconds.
 */
final class SentenceEncoder {

    /** Where {@code bin/train} writes it, among the resources. */
    static final String FILE = "understanding/encoder.bin";

    private final LinearModel model;

    SentenceEncoder(LinearModel model) {
        this.model = model;
    }

    /** The one that comes with the program. */
    static SentenceEncoder shipped() {
        return Shipped.ENCODER;
    }

    private static final class Shipped {
        static final SentenceEncoder ENCODER = read();

        private static SentenceEncoder read() {
            try (DataInputStream in =
                    new DataInputStream(new BufferedInputStream(new ClassPathResource(FILE).getInputStream()))) {
                return new SentenceEncoder(LinearModel.read(in));
            } catch (IOException e) {
                throw new UncheckedIOException("The packaged " + FILE + " cannot be read", e);
            }
        }
    }

    /**
     * Encodes a sentence.
     *
     * @param sentence without addresses, see {@link PlainText}
     * @return similar to no other if no character of the sentence is known
     */
    SentenceEmbedding encode(String sentence) {
        return SentenceEmbedding.of(model.outputs(sentence));
    }
}
