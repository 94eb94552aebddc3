package org.bandeng.nlu;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.simple.SimpleMatrix;
import org.ejml.simple.SimpleSVD;

/**
 * Trains a linear sentence encoder on the vectors of a neural network. The vectors are reduced to their principal
 * components, and ridge regression finds the contribution of each character and character pair.
 */
final class EncoderTrainer {

    /** Vector dimensions. Half as many lost half a point of accuracy; four times as many gained one point. */
    private static final int NUMBERS = 128;

    /** Penalty of large weights. */
    private static final double RIDGE = 0.3;

    /** After this many conjugate gradient steps, changes are below the one-byte precision of the weights. */
    private static final int STEPS = 40;

    private final TfIdf terms;
    private final List<TfIdf.Weights> sentences;

    private EncoderTrainer(TfIdf terms, List<TfIdf.Weights> sentences) {
        this.terms = terms;
        this.sentences = sentences;
    }

    /**
     * Trains an encoder.
     *
     * @param sentences without addresses
     * @param vectors of the network, of length one, in the same order
     */
    static LinearModel train(TfIdf terms, List<String> sentences, float[][] vectors) {
        SimpleMatrix all = new SimpleMatrix(vectors);
        double[] mean = IntStream.range(0, all.getNumCols())
                .mapToDouble(column -> all.getColumn(column).elementSum() / all.getNumRows())
                .toArray();
        DMatrixRMaj centred = all.copy().getDDRM();
        for (int i = 0; i < centred.data.length; i++) {
            centred.data[i] -= mean[i % mean.length];
        }
        SimpleMatrix middle = SimpleMatrix.wrap(centred);
        SimpleMatrix directions = mainDirections(middle);
        // The bias keeps the mean: its projection plus one extra dimension. Otherwise unrelated sentences would be less
        // similar than in the network, and all thresholds would change.
        SimpleMatrix shift = new SimpleMatrix(1, mean.length, true, mean).mult(directions);
        double[] bias = Arrays.copyOf(shift.getDDRM().data, NUMBERS);
        double whole = Arrays.stream(mean).map(each -> each * each).sum();
        double within = Arrays.stream(bias).map(each -> each * each).sum();
        bias[NUMBERS - 1] = Math.sqrt(Math.max(0, whole - within));
        double[][] weights = new EncoderTrainer(
                        terms, sentences.stream().map(terms::weights).toList())
                .regress(middle.mult(directions).getDDRM());
        double[] rows = new double[weights.length * NUMBERS];
        for (int i = 0; i < weights.length; i++) {
            System.arraycopy(weights[i], 0, rows, i * NUMBERS, NUMBERS - 1);
        }
        return LinearModel.of(
                terms,
                bias.length,
                output -> IntStream.rangeClosed(0, terms.size())
                        .mapToDouble(term -> term < terms.size() ? rows[term * bias.length + output] : bias[output])
                        .toArray());
    }

    /** Returns the first {@code NUMBERS - 1} principal components as columns. */
    private static SimpleMatrix mainDirections(SimpleMatrix centred) {
        SimpleSVD<SimpleMatrix> svd = centred.transpose().mult(centred).svd();
        return svd.getU().cols(0, NUMBERS - 1);
    }

    /** Computes each term's weights by conjugate gradients, for all dimensions at once. */
    private double[][] regress(DMatrixRMaj targets) {
        int numbers = targets.numCols;
        double[][] weights = new double[terms.size()][numbers];
        double[][] residual = backward(targets);
        double[][] direction = Arrays.stream(residual).map(double[]::clone).toArray(double[][]::new);
        double[] size = products(residual, residual);
        for (int step = 0; step < STEPS; step++) {
            double[][] image = backward(forward(direction, numbers));
            add(image, direction, constant(RIDGE, numbers));
            double[] along = ratio(size, products(direction, image));
            add(weights, direction, along);
            add(residual, image, Arrays.stream(along).map(each -> -each).toArray());
            double[] next = products(residual, residual);
            double[] keep = ratio(next, size);
            for (int term = 0; term < direction.length; term++) {
                for (int i = 0; i < numbers; i++) {
                    direction[term][i] = residual[term][i] + keep[i] * direction[term][i];
                }
            }
            size = next;
        }
        return weights;
    }

    /** Computes each sentence's vector as the weighted sum of its term vectors. */
    private DMatrixRMaj forward(double[][] weights, int numbers) {
        DMatrixRMaj sums = new DMatrixRMaj(sentences.size(), numbers);
        CommonOps_DDRM.fill(sums, 0);
        for (int row = 0; row < sentences.size(); row++) {
            TfIdf.Weights sentence = sentences.get(row);
            for (int i = 0; i < sentence.terms().length; i++) {
                double[] adds = weights[sentence.terms()[i]];
                for (int j = 0; j < numbers; j++) {
                    sums.data[row * numbers + j] += sentence.values()[i] * adds[j];
                }
            }
        }
        return sums;
    }

    /** The transpose of {@link #forward}. */
    private double[][] backward(DMatrixRMaj values) {
        double[][] sums = new double[terms.size()][values.numCols];
        for (int row = 0; row < sentences.size(); row++) {
            TfIdf.Weights sentence = sentences.get(row);
            for (int i = 0; i < sentence.terms().length; i++) {
                double[] sum = sums[sentence.terms()[i]];
                for (int j = 0; j < sum.length; j++) {
                    sum[j] += sentence.values()[i] * values.data[row * sum.length + j];
                }
            }
        }
        return sums;
    }

    private static void add(double[][] to, double[][] rows, double[] factors) {
        for (int i = 0; i < to.length; i++) {
            for (int j = 0; j < factors.length; j++) {
                to[i][j] += factors[j] * rows[i][j];
            }
        }
    }

    private static double[] products(double[][] a, double[][] b) {
        double[] sums = new double[a[0].length];
        for (int i = 0; i < a.length; i++) {
            for (int j = 0; j < sums.length; j++) {
                sums[j] += a[i][j] * b[i][j];
            }
        }
        return sums;
    }

    private static double[] ratio(double[] over, double[] under) {
        return IntStream.range(0, over.length)
                .mapToDouble(i -> under[i] == 0 ? 0 : over[i] / under[i])
                .toArray();
    }

    private static double[] constant(double value, int length) {
        double[] all = new double[length];
        Arrays.fill(all, value);
        return all;
    }
}
