package org.bandeng.knowledge.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.bandeng.interpreter.llm.ChatClient;
import org.bandeng.interpreter.llm.ChatRequest;
import org.bandeng.knowledge.Enquiry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

class ModelAnswersTest {

    @ParameterizedTest
    @CsvSource({"PT8S, PT8S", "PT2M, PT15S"})
    void theRequestCarriesTheShorterTimeLimit(Duration configured, Duration expected) {
        SilentModel model = new SilentModel(configured, new ArrayList<>());

        new ModelAnswers(model)
                .ask(Enquiry.of("通马桶怎么收费", ""), List.of(), LocalDate.of(2026, 11, 24), "")
                .block();

        assertThat(model.requests()).extracting(ChatRequest::timeout).containsExactly(expected);
    }

    private record SilentModel(Duration timeLimit, List<ChatRequest> requests) implements ChatClient {

        @Override
        public boolean isConfigured() {
            return true;
        }

        @Override
        public Mono<String> complete(ChatRequest request) {
            requests.add(request);
            return Mono.empty();
        }
    }
}
