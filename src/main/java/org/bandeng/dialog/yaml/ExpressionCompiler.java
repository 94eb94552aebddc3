package org.bandeng.dialog.yaml;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.dialog.Expression;
import org.bandeng.dialog.ValueType;
import org.bandeng.dialog.Variable;
import org.bandeng.yaml.ClosestName;
import org.jspecify.annotations.Nullable;

/**
 * Compiles script expressions in the Common Expression Language. It is typed, always terminates and can access only the given
 * variables.
 */
final class ExpressionCompiler {

    /** No condition of a script needs more. */
    private static final int MAX_CHARACTERS = 500;

    private static final Map<ValueType, CelType> TYPES = Map.of(
            ValueType.TEXT, SimpleType.STRING, ValueType.NUMBER, SimpleType.INT, ValueType.FLAG, SimpleType.BOOL);

    /** A draft or a new release has nearly the same expressions as the last one, and many scripts share some. */
    private static final Cache<Source, Expression> COMPILED =
            Caffeine.newBuilder().maximumSize(1_000).build();

    private record Source(String text, Map<String, ValueType> known) {}

    private static final CelRuntime RUNTIME =
            CelRuntimeFactory.standardCelRuntimeBuilder().build();
    private static final Pattern UNDECLARED = Pattern.compile("undeclared reference to '([^']*)'.*", Pattern.DOTALL);
    private static final Pattern OVERLOAD = Pattern.compile(
            "found no matching overload for '_?([^'_]+)_?' applied to '\\(([^)]*)\\)'.*", Pattern.DOTALL);
    private static final Pattern WORD =
            Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|'(?:[^'\\\\]|\\\\.)*'|([a-z][a-z0-9_.]*)");

    private ExpressionCompiler() {}

    /** Reports an invalid expression, with the position and advice. */
    static final class InvalidExpressionException extends Exception {
        private final int offset;
        private final String what;

        InvalidExpressionException(int offset, String what) {
            super(what);
            this.offset = offset;
            this.what = what;
        }

        /** What is wrong and what to do. */
        String what() {
            return what;
        }

        /** Returns the position in the expression, counted from 0. */
        int offset() {
            return offset;
        }
    }

    /**
     * Compiles an expression.
     *
     * @param known the types of the slots in scope
     * @throws InvalidExpressionException if the expression is invalid or has an unsupported type
     */
    static Expression compile(String source, Map<String, ValueType> known) throws InvalidExpressionException {
        if (source.length() > MAX_CHARACTERS) {
            throw new InvalidExpressionException(
                    0, "this expression is longer than %d characters; use several \"when\"".formatted(MAX_CHARACTERS));
        }
        Source key = new Source(source, Map.copyOf(known));
        Expression compiled = COMPILED.getIfPresent(key);
        if (compiled == null) {
            compiled = compileAnew(source, known);
            COMPILED.put(key, compiled);
        }
        return compiled;
    }

    private static Expression compileAnew(String source, Map<String, ValueType> known)
            throws InvalidExpressionException {
        CelCompilerBuilder builder = CelCompilerFactory.standardCelCompilerBuilder();
        Variable.withFormer().stream()
                .filter(variable -> !known.containsKey(variable.name()))
                .forEach(variable -> builder.addVar(variable.name(), TYPES.get(variable.type())));
        known.forEach((name, valueType) -> builder.addVar(name, TYPES.get(valueType)));
        CelCompiler compiler = builder.build();
        try {
            CelValidationResult result = compiler.compile(source);
            if (result.hasError()) {
                throw mistake(result.getErrors().get(0), source, known);
            }
            CelAbstractSyntaxTree tree = result.getAst();
            return new Compiled(source, type(tree.getResultType()), names(source, known), RUNTIME.createProgram(tree));
        } catch (CelValidationException e) {
            throw mistake(e.getErrors().get(0), source, known);
        } catch (CelEvaluationException e) {
            throw new InvalidExpressionException(0, "this expression cannot be evaluated: " + e.getMessage());
        }
    }

    private static ValueType type(CelType result) throws InvalidExpressionException {
        return TYPES.entrySet().stream()
                .filter(entry -> entry.getValue().equals(result))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new InvalidExpressionException(
                        0,
                        "an expression yields a text, a whole number, true or false; this one yields "
                                + result.name()));
    }

    private static InvalidExpressionException mistake(CelIssue issue, String source, Map<String, ValueType> known) {
        Matcher undeclared = UNDECLARED.matcher(issue.getMessage());
        Set<String> names = new TreeSet<>(known.keySet());
        names.addAll(Variable.all().keySet());
        String message = issue.getMessage();
        Matcher overload = OVERLOAD.matcher(message);
        if (undeclared.matches()) {
            message =
                    "nothing before this step gives \"%s\"; did you mean \"%s\"? (texts to compare with stand in quotation marks)"
                            .formatted(undeclared.group(1), ClosestName.to(undeclared.group(1), names));
        } else if (overload.matches()) {
            message = "\"%s\" cannot be done with %s; compare texts with \"…\" and numbers with digits"
                    .formatted(overload.group(1), overload.group(2));
        } else if (source.matches(".*[^=!<>]=[^=].*")) {
            message = "a comparison needs two equals signs: ==";
        } else if (source.matches(".*[“”‘’（）＝！＞＜≥≤].*")) {
            message = "write the signs of a condition with the English keyboard: \"…\" ( ) == != > <";
        } else if (source.matches(".*(?: and | or |并且|或者).*")) {
            message = "write && for \"and\", and || for \"or\"";
        } else {
            message = "this is no expression: " + message.lines().findFirst().orElse("");
        }
        return new InvalidExpressionException(
                Math.max(0, issue.getSourceLocation().getColumn()), message);
    }

    private static Set<String> names(String source, Map<String, ValueType> known) {
        Set<String> names = new TreeSet<>();
        Matcher word = WORD.matcher(source);
        while (word.find()) {
            // request.contains("漏") reads request.
            @Nullable String name = word.group(1);
            while (name != null && !known.containsKey(name) && Variable.of(name).isEmpty()) {
                int dot = name.lastIndexOf('.');
                name = dot < 0 ? null : name.substring(0, dot);
            }
            if (name != null) {
                names.add(name);
            }
        }
        return names;
    }

    private record Compiled(String source, ValueType type, Set<String> names, CelRuntime.Program program)
            implements Expression {
        @Override
        public Object evaluate(Function<String, Object> values) {
            Map<String, Object> all = new HashMap<>();
            names.forEach(name -> all.put(name, values.apply(name)));
            try {
                return program.eval(all);
            } catch (CelEvaluationException e) {
                throw new IllegalStateException("Expression \"%s\" cannot be evaluated".formatted(source), e);
            }
        }
    }
}
