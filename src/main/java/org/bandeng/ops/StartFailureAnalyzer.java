package org.bandeng.ops;

import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.bandeng.data.InvalidSettingException;
import org.bandeng.directory.importer.DirectoryMistakesException;
import org.bandeng.ops.embedded.ConnectionPooler;
import org.bandeng.yaml.ProblemsException;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.unit.DataSize;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/** Gives the cause and the remedy of a failed start, instead of a stack trace. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StartFailureAnalyzer implements FailureAnalyzer {

    private static final BilingualText CORRECT_IT = new BilingualText("Correct it and start again.", "请改正后重新启动。");
    private static final Map<Class<?>, Object> EXAMPLES = Map.of(
            Duration.class,
            new BilingualText("30s, 2m (minutes) or 365d", "30s（秒）、2m（分钟）或 365d（天）"),
            DataSize.class,
            "64KB",
            Integer.class,
            "8080",
            Boolean.class,
            "true");

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        return explain(failure)
                .map(text -> new FailureAnalysis(text.english(), null, failure))
                .orElse(null);
    }

    /** Returns the cause and the remedy; empty if the failure is unexpected. */
    static Optional<BilingualText> explain(Throwable failure) {
        return find(failure, BindException.class)
                .map(StartFailureAnalyzer::setting)
                .or(() -> ConnectionPooler.explain(failure).map(CannotStartException::explanation))
                .or(() -> find(failure, CannotStartException.class).map(CannotStartException::explanation))
                .or(() -> find(failure, InvalidSettingException.class).map(StartFailureAnalyzer::value))
                .or(() -> find(failure, DirectoryMistakesException.class).map(StartFailureAnalyzer::directory))
                .or(() -> find(failure, ProblemsException.class).map(StartFailureAnalyzer::scripts))
                .or(() -> find(failure, PortInUseException.class).map(StartFailureAnalyzer::port))
                .or(() -> find(failure, YAMLException.class).map(StartFailureAnalyzer::settingsFile))
                .or(() -> find(failure, AccessDeniedException.class).map(StartFailureAnalyzer::access))
                .or(() -> find(failure, FlywayException.class).map(StartFailureAnalyzer::migration));
    }

    private static <T> Optional<T> find(Throwable failure, Class<T> type) {
        return StoreFailure.causesOf(failure)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst();
    }

    private static BilingualText setting(BindException failure) {
        ConfigurationProperty property = failure.getProperty();
        Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
        Object reason = root instanceof InvalidSettingException invalid ? invalid.rule() : root.getMessage();
        BilingualText problem = property == null
                ? new BilingualText("%s cannot be read: %s.", "设置 %s 有误：%s。").formatted(failure.getName(), reason)
                : new BilingualText("%s is \"%s\", which cannot be read.", "设置 %s 的值“%s”无法识别。")
                        .formatted(property.getName(), property.getValue());
        Object example = EXAMPLES.get(failure.getTarget().getType().resolve(Object.class));
        return problem.then(
                example == null
                        ? CORRECT_IT
                        : new BilingualText("Write it like this: %s.", "请照这样写：%s。").formatted(example));
    }

    private static BilingualText value(InvalidSettingException failure) {
        return new BilingualText("%s.", "%s。").formatted(failure.rule()).then(CORRECT_IT);
    }

    private static BilingualText directory(DirectoryMistakesException failure) {
        return new BilingualText(
                        "%s Correct these rows of the files of bandeng.community.import and start again; nothing was taken in.",
                        "bandeng.community.import 指定的文件有误，没有导入任何内容。请改正以下各处后重新启动：%n%s")
                .formatted(lines(
                        failure,
                        failure.mistakes().stream().map(each -> each.message().inChinese())));
    }

    private static BilingualText scripts(ProblemsException failure) {
        return new BilingualText(
                        "%s Correct these places in the scripts and start again.", "对话脚本有误。请改正以下各处（文件:行:列）后重新启动：%n%s")
                .formatted(lines(
                        failure,
                        failure.problems().stream()
                                .map(each -> each.translated(Locale.CHINA).toString())));
    }

    private static BilingualText lines(Throwable failure, Stream<String> chinese) {
        return new BilingualText(
                String.valueOf(failure.getMessage()).strip(), chinese.collect(Collectors.joining("\n")));
    }

    /** The English is Spring Boot's own. */
    private static BilingualText port(PortInUseException failure) {
        return new BilingualText(
                        "Web server failed to start. Port %1$d was already in use. Identify and stop the process that's listening on port %1$d or configure this application to listen on another port.",
                        "端口 %d 已被占用。请停止占用它的程序，或换一个端口。")
                .formatted(failure.getPort());
    }

    /** Omits the parser's quotation of the line, which may hold a password. */
    private static BilingualText settingsFile(YAMLException failure) {
        Object reason = failure instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                ? new BilingualText("line %d, column %d: %s", "第 %d 行第 %d 列：%s")
                        .formatted(
                                marked.getProblemMark().getLine() + 1,
                                marked.getProblemMark().getColumn() + 1,
                                marked.getProblem())
                : failure.getMessage();
        return new BilingualText(
                        "The settings file (usually application.yaml) cannot be read: %s. Indent with spaces, write each key once, put values with signs in single quotes, and save it as UTF-8.",
                        "配置文件（通常是 application.yaml）格式有误：%s。请用空格缩进，同一个键只写一次，带符号的值加英文单引号，并以 UTF-8 编码保存。")
                .formatted(reason);
    }

    private static BilingualText access(AccessDeniedException failure) {
        return new BilingualText(
                        "This user may not read or write \"%s\". Give its folder to the user that runs Bandeng, with chown -R and chmod -R u+rwX.",
                        "当前用户无权读写“%s”。请用 chown -R 把所在目录的属主改为运行板凳的用户，再用 chmod -R u+rwX 补上权限。")
                .formatted(failure.getFile());
    }

    private static BilingualText migration(FlywayException failure) {
        return new BilingualText(
                        "The tables could not be created or checked: %s. Bandeng needs a database of its own that belongs to spring.r2dbc.username. If it has one, report this message.",
                        "无法创建或校验数据表：%s。请确认这个数据库只供板凳使用，且属主是 spring.r2dbc.username；如果都没问题，请把这条消息反馈给开发者。")
                .formatted(String.valueOf(failure.getMessage()).strip().replaceAll("\\s+", " "));
    }
}
