package org.bandeng;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.conversation.handler.CommandHandlers;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.modulith.core.ApplicationModules;
import org.springframework.stereotype.Controller;

/** The modules and their dependencies. */
@Tag(Tags.SLOW)
class ArchitectureTest {

    private static final ApplicationModules MODULES = ApplicationModules.of(BandengApplication.class);
    private static final JavaClasses MAIN = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("org.bandeng");

    @Test
    void eachModuleUsesOnlyTheModulesThatItDeclares() {
        MODULES.verify();
    }

    /** A subfolder counts as its parent, even if it declares itself a module. */
    @Test
    void theTopLevelFoldersFormNoCycle() {
        SlicesRuleDefinition.slices()
                .matching("org.bandeng.(*)..")
                .should()
                .beFreeOfCycles()
                .check(MAIN);
    }

    /** With {@code -Dupdate.docs=true} it writes the diagram. An arrow is left out if others imply it. */
    @Test
    void theDiagramShowsTheModules() throws IOException {
        Map<String, Set<String>> uses = new TreeMap<>();
        MODULES.forEach(module -> uses.put(
                module.getIdentifier().toString(),
                module.getDirectDependencies(MODULES)
                        .uniqueModules()
                        .map(other -> other.getIdentifier().toString())
                        .collect(Collectors.toCollection(TreeSet::new))));
        StringBuilder diagram = new StringBuilder("```mermaid\ngraph TD\n");
        uses.forEach((module, targets) -> targets.stream()
                .filter(target -> targets.stream().noneMatch(other -> reaches(other, target, uses)))
                .forEach(target -> diagram.append("  " + module + " --> " + target + "\n")));
        Path page = Path.of("docs/reference/modules.md");
        if (Boolean.getBoolean("update.docs")) {
            Files.writeString(page, Files.readString(page).replaceFirst("```mermaid[^`]*", diagram.toString()));
        }
        assertThat(Files.readString(page)).contains(diagram + "```");
    }

    private static boolean reaches(String from, String to, Map<String, Set<String>> uses) {
        return uses.get(from).stream().anyMatch(next -> next.equals(to) || reaches(next, to, uses));
    }

    @Test
    void theDialogEngineIsPure() {
        classes()
                .that()
                .resideInAnyPackage("org.bandeng.dialog", "org.bandeng.dialog.slot")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "org.bandeng.dialog",
                        "org.bandeng.dialog.slot",
                        "org.bandeng.chinese",
                        "java.lang",
                        "java.lang.invoke",
                        "java.lang.runtime",
                        "java.util",
                        "java.util.function",
                        "java.util.regex",
                        "java.util.stream",
                        "java.text",
                        "lombok",
                        "org.jspecify.annotations",
                        "org.springframework.modulith")
                .check(MAIN);
    }

    @Test
    void theEngineUsesNoClockOrRandomNumbers() {
        noClasses()
                .that()
                .resideInAnyPackage("org.bandeng.dialog", "org.bandeng.dialog.slot")
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.Random")
                .check(MAIN);
    }

    @Test
    void handlersAndTheDialogStackReadNoText() {
        noClasses()
                .that()
                .implement(CommandHandlers.class)
                .or()
                .resideInAPackage("org.bandeng.conversation.handler")
                .or()
                .haveNameMatching(".*\\.dialog\\.(DialogStackRunner|AnswerHandler|TurnState)")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.util.regex", "org.bandeng.nlu..")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.chinese\\.(TextPattern|WordList)")
                .check(MAIN);
    }

    @Test
    void theInterpretersPackagesFormNoCycle() {
        assertNoCycle(JavaClass::getPackageName);
    }

    @Test
    void theInterpretersFilesFormNoCycle() {
        assertNoCycle(type -> type.getName().replaceFirst("\\$.*", ""));
    }

    private static void assertNoCycle(Function<JavaClass, String> slice) {
        SlicesRuleDefinition.slices()
                .assignedFrom(new SliceAssignment() {
                    @Override
                    public SliceIdentifier getIdentifierOf(JavaClass type) {
                        return type.getPackageName().startsWith("org.bandeng.interpreter")
                                ? SliceIdentifier.of(slice.apply(type))
                                : SliceIdentifier.ignore();
                    }

                    @Override
                    public String getDescription() {
                        return "the parts of the interpreter";
                    }
                })
                .should()
                .beFreeOfCycles()
                .check(MAIN);
    }

    /** A rule may hand words on and compare codes. What the words say, it learns from a {@code Clause}. */
    @Test
    void rulesReadNoText() {
        noClasses()
                .that()
                .resideInAPackage("org.bandeng.interpreter.policy")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.util.regex", "java.text", "org.bandeng.chinese")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(
                        ".*\\.(Character|AnswerPatterns|CorrectionParser|YesNo|RatingParser|NeighbourComplaint|Clauses)")
                .orShould()
                .accessTargetWhere(DescribedPredicate.describe("a text is read", ArchitectureTest::readsText))
                .check(MAIN);
    }

    private static boolean readsText(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        if (owner.isEquivalentTo(String.class)) {
            return !Set.of("equals", "hashCode", "isEmpty", "valueOf").contains(access.getName());
        }
        boolean reader =
                owner.getPackageName().startsWith("org.bandeng.nlu") || owner.isEquivalentTo(QuestionForms.class);
        return reader
                && access.getTarget() instanceof AccessTarget.CodeUnitAccessTarget target
                && target.getRawParameterTypes().stream().anyMatch(type -> type.isEquivalentTo(String.class));
    }

    @Test
    void rulesHoldNoChineseWords() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/main/java/org/bandeng/interpreter/policy"))) {
            assertThat(files)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(Files.readString(file).replaceAll("(?s)/\\*.*?\\*/|//[^\\n]*", ""))
                            .as(file.toString())
                            .doesNotContainPattern("\\p{IsHan}"));
        }
    }

    @Test
    void domainPackagesDoNotUseHttp() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "org.bandeng.dialog..",
                        "org.bandeng.nlu..",
                        "org.bandeng.community..",
                        "org.bandeng.crypto..",
                        "org.bandeng.spreadsheet..",
                        "org.bandeng.directory..",
                        "org.bandeng.publishing..",
                        "org.bandeng.knowledge..",
                        "org.bandeng.ticket..",
                        "org.bandeng.conversation..",
                        "org.bandeng.notification..")
                .and()
                .resideOutsideOfPackage("..web")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.springframework.web..", "org.springframework.http..", "io.netty..")
                .check(MAIN);
    }

    @Test
    void controllersAreInWebPackages() {
        classes()
                .that()
                .areMetaAnnotatedWith(Controller.class)
                .should()
                .resideInAPackage("..web")
                .check(MAIN);
    }

    /** In a cluster, KEYS and SCAN go to every master, also to one that is dead and has been replaced. */
    @Test
    void nothingSearchesRedisForKeys() throws IOException {
        noClasses()
                .should()
                .accessTargetWhere(DescribedPredicate.describe(
                        "it is KEYS or SCAN",
                        access -> Set.of("keys", "scan").contains(access.getName())
                                && access.getTargetOwner()
                                        .getName()
                                        .matches("(io\\.lettuce|org\\.springframework\\.data\\.redis)\\..*")
                                && !access.getTargetOwner().getSimpleName().endsWith("HashOperations")))
                .check(MAIN);
        try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
            assertThat(files.filter(file -> file.toString().matches(".*\\.(lua|java)")))
                    .allSatisfy(file -> assertThat(Files.readString(file))
                            .as(file.toString())
                            .doesNotContainPattern("(?i)call\\(\\W+(keys|scan)\\b"));
        }
    }

    /** {@code Sql}, {@code RedisScripts} and the configured template make each string well-formed. */
    @Test
    void noFeatureReachesAStoreDirectly() {
        noClasses()
                .that()
                .resideOutsideOfPackages("org.bandeng", "org.bandeng.data")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.(DatabaseClient|\\w*ConnectionFactory|ConnectionPool|\\w*RedisSerializer)"
                        + "|io\\.r2dbc\\.(spi\\.Parameters|postgresql\\.codec\\..*)")
                .check(MAIN);
    }
}
