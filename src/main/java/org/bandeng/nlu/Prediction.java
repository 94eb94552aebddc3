package org.bandeng.nlu;

/**
 * The predicted class of a message.
 *
 * @param probability from 0 to 1
 */
public record Prediction<K>(K kind, double probability) {}
