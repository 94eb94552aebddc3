package org.bandeng.nlu;

import dev.langchain4j.model.embedding.EmbeddingModel;
import dev.langchain4j.model.embedding.onnx.bgesmallzhv15q.BgeSmallZhV15QuantizedEmbeddingModel;

/**
 * The sentence model <a href="https://huggingface.co/BAAI/bge-small-zh-v1.5">bge-small-zh-v1.5</a> of the Beijing Academy of
 * Artificial Intelligence (MIT licence), quantised: 512 numbers a sentence. {@link SentenceEncoder} is learned from its vectors.
 */
final class BgeEncoder {

    private final EmbeddingModel model = new BgeSmallZhV15QuantizedEmbeddingModel(Runnable::run);

    /** Returns a unit vector. */
    float[] encode(String sentence) {
        return model.embed(sentence).content().vector();
    }
}
