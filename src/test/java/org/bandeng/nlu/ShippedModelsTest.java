package org.bandeng.nlu;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShippedModelsTest {

    @Test
    void wereTrainedWithTheShippedExamples() {
        assertThat(ModelTrainer.TrainingData.all())
                .as("Examples were changed and the models were not trained again: run mvn process-classes")
                .allMatch(data -> TrainedModels.shipped().has(data.examples(), data.extended()));
    }
}
