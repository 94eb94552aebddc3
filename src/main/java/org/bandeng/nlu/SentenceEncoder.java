package org.bandeng.nlu;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.core.io.ClassPathResource;

/**
 * Computes a sentence embedding in a few microseconds; paraphrases get similar vectors. The model is linear over characters and
 * character pairs, and is distilled from a neural network (docs/understanding.md).
 */
final class SentenceEncoder {

    /** The resource that {@code bin/train} writes. */
    static final String FILE = "understanding/encoder.bin";

    private final LinearModel model;

    SentenceEncoder(LinearModel model) {
        this.model = model;
    }

    /** Returns the packaged encoder. */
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
