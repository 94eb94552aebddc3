package org.bandeng.knowledge.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.community.Owner;
import org.bandeng.interpreter.llm.Background;
import org.bandeng.interpreter.llm.ChatClient;
import org.bandeng.interpreter.llm.ChatRequest;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.EstateKnowledge;
import org.bandeng.knowledge.EstateKnowledge.Item;
import org.bandeng.nlu.passage.Passage;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class ModelAnswersTest {

    private static final Owner EVERYBODY = Owner.EVERYBODY;
    private static final String ROW = "第%d类维修每次收费%d元，材料由住户自备，节假日照常。\n\n";

    private final SilentModel model = new SilentModel(new ArrayList<>());

    @Test
    void shortDocumentsGoWholeAndLongOnesByPassages() {
        SourceMaterial material = read(List.of(document(1, "充电须知", 3), document(2, "物业手册", 200)), 2);

        assertThat(material.standing())
                .extracting(item -> item.passage().source())
                .containsExactly("充电须知", "充电须知", "充电须知");
        assertThat(material.found()).hasSize(2);
    }

    @Test
    void theStandingPartIsTheSameForEveryQuestion() {
        SourceMaterial material =
                read(List.of(Document.draft(1, "联系方式", "3号楼管家电话13800138000。", null, EVERYBODY, true)), 0);

        ask("我住5号楼2单元，电话13900139000，管家是谁", material);
        ask("通马桶怎么收费", material);

        assertThat(model.requests().getFirst().system())
                .isEqualTo(model.requests().getLast().system())
                .contains("管家电话<phone1>");
    }

    @Test
    void aRequestFitsTheContextHoweverMuchTheOfficeKnows() {
        List<Document> documents = IntStream.range(1, 40)
                .mapToObj(id -> document(id, "通知" + id, 30))
                .toList();

        ask("请问维修怎么收费。".repeat(60), read(documents, 200));

        assertThat(model.requests()).singleElement().satisfies(request -> {
            assertThat(ChatRequest.tokensIn(request.system() + request.user()) + request.maxTokens())
                    .isBetween(7_500, 8_192);
            assertThat(request.system()).contains("通知39");
        });
    }

    private static Document document(long id, String title, int rows) {
        String text = IntStream.range(0, rows)
                .mapToObj(row -> ROW.formatted(row, 10 + row))
                .collect(Collectors.joining());
        return Document.draft(id, title, text, null, EVERYBODY, true);
    }

    private static SourceMaterial read(List<Document> documents, int related) {
        List<Item> found = IntStream.range(0, related)
                .mapToObj(row -> new Item(new Passage("物业手册", "", ROW.formatted(100 + row, row)), EVERYBODY))
                .toList();
        return SourceMaterial.of(
                new EstateKnowledge(List.of(EVERYBODY), List.of(), List.of()),
                new DocumentIndexes(documents),
                found,
                _ -> true);
    }

    private void ask(String question, SourceMaterial material) {
        new ModelAnswers(model)
                .ask(Enquiry.of(question, ""), material, LocalDate.of(2026, 11, 24), Background.onlyName(""))
                .block();
    }

    private record SilentModel(List<ChatRequest> requests) implements ChatClient {

        @Override
        public boolean isConfigured() {
            return true;
        }

        @Override
        public Duration timeLimit() {
            return Duration.ofSeconds(8);
        }

        @Override
        public Mono<String> complete(ChatRequest request) {
            requests.add(request);
            return Mono.empty();
        }
    }
}
