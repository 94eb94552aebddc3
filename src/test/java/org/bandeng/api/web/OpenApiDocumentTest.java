package org.bandeng.api.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.api.EventResource;
import org.bandeng.api.ExternalNumber;
import org.bandeng.api.QueryWarning;
import org.bandeng.api.TicketResource;
import org.bandeng.api.rest.NoticeResource;
import org.bandeng.api.rest.Page;
import org.bandeng.api.rest.PlaceResource;
import org.bandeng.support.Patience;
import org.bandeng.support.Tags;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.util.ClassUtils;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Has springdoc describe the controllers, and compares that with the shipped document. With {@code -Dupdate.docs=true} it writes it. */
@Tag(Tags.SLOW)
class OpenApiDocumentTest {

    private static final Path DOCUMENT = Path.of("src/main/resources/api/openapi.json");
    private static final List<Class<?>> CONTROLLERS =
            List.of(TicketApiController.class, DirectoryApiController.class, NoticeApiController.class);
    private static final List<Class<?>> ANSWERS = List.of(
            Page.class,
            QueryWarning.class,
            TicketResource.class,
            TicketResource.Person.class,
            TicketResource.Payment.class,
            TicketResource.Quote.class,
            TicketResource.Rating.class,
            TicketResource.Reporter.class,
            ExternalNumber.class,
            EventResource.class,
            PlaceResource.class,
            NoticeResource.class,
            DirectoryApiController.Category.class);
    private static final JsonMapper JSON = JsonMapper.shared();

    private final JsonNode texts;

    OpenApiDocumentTest() throws IOException {
        Object yaml = new Yaml().load(Files.readString(Path.of("src/test/resources/api/descriptions.yaml")));
        texts = JSON.valueToTree(yaml);
    }

    @Test
    void theShippedDocumentDescribesTheControllers() {
        springdoc().run(context -> {
            ObjectNode document = (ObjectNode) JSON.readTree(WebTestClient.bindToApplicationContext(context)
                    .configureClient()
                    .responseTimeout(Patience.LIMIT)
                    .build()
                    .get()
                    .uri("/v3/api-docs")
                    .exchange()
                    .expectStatus()
                    .isOk()
                    .expectBody()
                    .returnResult()
                    .getResponseBody());
            describe(document);
            if (Boolean.getBoolean("update.docs")) {
                Files.writeString(DOCUMENT, document.toPrettyString() + "\n");
            }
            assertThat(JSON.readTree(Files.readString(DOCUMENT)))
                    .as("run this test with -Dupdate.docs=true")
                    .isEqualTo(document);
        });
    }

    /** No controller is called, so none needs its services. */
    private static ReactiveWebApplicationContextRunner springdoc() {
        Class<?>[] springdoc = Stream.of(
                        "org.springdoc.core.configuration.SpringDocConfiguration",
                        "org.springdoc.core.properties.SpringDocConfigProperties",
                        "org.springdoc.webflux.core.configuration.SpringDocWebFluxConfiguration")
                .map(name -> ClassUtils.resolveClassName(name, null))
                .toArray(Class<?>[]::new);
        return new ReactiveWebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(WebFluxAutoConfiguration.class))
                .withConfiguration(AutoConfigurations.of(springdoc))
                .withPropertyValues("springdoc.writer-with-order-by-keys=true", "springdoc.auto-tag-classes=false")
                .withInitializer(context -> CONTROLLERS.forEach(type -> context.getBeanFactory()
                        .registerSingleton(type.getSimpleName(), new SpringObjenesis().newInstance(type))));
    }

    private void describe(ObjectNode document) {
        document.get("paths").forEach(path -> path.forEach(operation -> describeOperation((ObjectNode) operation)));
        document.at("/components/schemas").forEachEntry((type, schema) -> describeType(type, (ObjectNode) schema));
        document.setAll((ObjectNode) texts.get("document"));
        document.withObject("/components").setAll((ObjectNode) texts.get("components"));
        document.withObject("/components/schemas").setAll((ObjectNode) texts.get("schemas"));
    }

    private void describeOperation(ObjectNode operation) {
        String id = operation.get("operationId").asString();
        operation.put("summary", text("operations", "", id));
        operation
                .path("parameters")
                .forEach(parameter -> ((ObjectNode) parameter)
                        .put(
                                "description",
                                text("parameters", id, parameter.get("name").asString())));
        operation.withObject("/responses/default").put("$ref", "#/components/responses/Problem");
    }

    private void describeType(String type, ObjectNode schema) {
        schema.get("properties")
                .forEachEntry((name, field) -> ((ObjectNode) field).put("description", text("fields", type, name)));
        if (texts.get("required").has(type)) {
            schema.set("required", texts.get("required").get(type));
        } else if (!type.endsWith("Request")) {
            markNullable(type, schema);
        }
    }

    /** springdoc does not see JSpecify's annotation on the components of a record. An answer always has all its fields. */
    private static void markNullable(String type, ObjectNode schema) {
        Class<?> answer = ANSWERS.stream()
                .filter(each -> each.getSimpleName().equals(type.startsWith("Page") ? "Page" : type))
                .findFirst()
                .orElseThrow(() -> new AssertionError(type + " is missing in ANSWERS"));
        for (RecordComponent component : answer.getRecordComponents()) {
            schema.withArray("/required").add(component.getName());
            ObjectNode field = schema.withObject("/properties/" + component.getName());
            boolean nullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
            if (nullable && field.has("$ref")) {
                field.putArray("oneOf")
                        .add(JSON.createObjectNode().set("$ref", field.remove("$ref")))
                        .addObject()
                        .put("type", "null");
            } else if (nullable) {
                field.set("type", JSON.createArrayNode().add(field.get("type")).add("null"));
            }
        }
    }

    private String text(String section, String owner, String name) {
        JsonNode all = texts.get(section);
        String key = all.has(owner + "." + name) ? owner + "." + name : name;
        assertThat(all.has(key))
                .as("descriptions.yaml describes %s of %s under %s", name, owner, section)
                .isTrue();
        return all.get(key).asString();
    }
}
