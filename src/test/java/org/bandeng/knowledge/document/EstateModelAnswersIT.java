package org.bandeng.knowledge.document;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import java.util.List;
import java.util.Map;
import org.bandeng.community.Owner;
import org.bandeng.community.OwnerRepository;
import org.bandeng.community.Owners;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.support.PreparedData;
import org.bandeng.support.SeveralEstates;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A language model reads only the documents that hold in the resident's estate. */
@Tag(Tags.SLOW)
class EstateModelAnswersIT {

    private static final String PATH = "/v1/chat/completions";

    /** Only the instructions for an answer have these words. */
    private static final String ANSWER = "值班员，根据社区的资料";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theModelGetsNoOtherEstatesPassages(boolean converses) {
        WireMockServer model = new WireMockServer(wireMockConfig().dynamicPort().bindAddress("127.0.0.1"));
        model.start();
        Map<String, String> reply =
                Map.of("role", "assistant", "content", "{\"answer\": \"每月260元。\", \"sources\": [1]}");
        model.stubFor(post(urlEqualTo(PATH))
                .withRequestBody(containing(ANSWER))
                .willReturn(jsonResponse(
                        Map.of("choices", List.of(Map.of("finish_reason", "stop", "message", reply))), 200)));
        try (TestProgram program = TestProgram.start(
                PreparedData.directory(),
                TestEnvironment.arguments(
                        "--bandeng.llm.url=http://127.0.0.1:%d/v1".formatted(model.port()),
                        "--bandeng.wechat.compatible=true",
                        "--bandeng.llm.model=qwen-small",
                        "--bandeng.llm.converse=" + converses,
                        "--bandeng.llm.rest=0s"))) {
            program.bean(DirectoryImportService.class)
                    .importFiles(List.of(new DirectoryImportService.NamedFile("town.csv", SeveralEstates.town())))
                    .block();
            save(program, "金水湾", "储藏室每月260元。");
            save(program, "石油北苑", "储藏室每月175元。");
            Owners owners = program.bean(OwnerRepository.class).current().block();
            Owner company = owners.at(
                            owners.placeWithId(owners.named("金水湾").orElseThrow().estate()))
                    .get(1);
            program.bean(DocumentService.class)
                    .save(Document.draft(0, "开放时间", "石油北苑的储藏室9点开门。", null, company, true))
                    .block();
            TestResident resident = TestResident.of(program);

            assertThat(resident.says("请问储藏室怎么收费")).contains("哪个小区");
            assertThat(resident.says("金水湾")).startsWith("每月260元。\n（依据：金水湾，租金表，由 AI 整理）");
            assertThat(model.findAll(postRequestedFor(urlEqualTo(PATH)).withRequestBody(containing(ANSWER))))
                    .singleElement()
                    .satisfies(request -> assertThat(request.getBodyAsString()).doesNotContain("175", "9点开门"));
        } finally {
            model.stop();
        }
    }

    private static void save(TestProgram program, String estate, String content) {
        Owner owner = program.bean(OwnerRepository.class)
                .current()
                .block()
                .named(estate)
                .orElseThrow();
        program.bean(DocumentService.class)
                .save(Document.draft(0, "租金表", content, null, owner, true))
                .block();
    }
}
