package org.bandeng.nlu;

/**
 * What a message probably is.
 *
 * @param probability from 0 to 1
 */
public record Prediction<K>(K kind, double probability) {}
