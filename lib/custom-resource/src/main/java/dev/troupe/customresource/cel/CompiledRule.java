package dev.troupe.customresource.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelErrorCode;
import dev.cel.common.CelValidationException;
import dev.cel.common.exceptions.CelAttributeNotFoundException;
import dev.cel.common.exceptions.CelDivideByZeroException;
import dev.cel.common.exceptions.CelIndexOutOfBoundsException;
import dev.cel.common.exceptions.CelIterationLimitExceededException;
import dev.cel.common.exceptions.CelNumericOverflowException;
import dev.cel.common.exceptions.CelOverloadNotFoundException;
import dev.cel.common.exceptions.CelRuntimeException;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelVariableResolver;
import dev.troupe.api.Failures;
import dev.troupe.customresource.schema.SchemaFieldPath;
import dev.troupe.customresource.schema.Structural;
import dev.troupe.expression.cost.CostBudget;
import dev.troupe.expression.cost.CostExceededException;
import dev.troupe.expression.cost.CostedProgram;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A rule that is ready to run. */
final class CompiledRule {
    private static final int MAX_MESSAGE_BYTES = 5 * 1024;

    private final RuleDefinition definition;
    private final @Nullable CostedProgram program;
    private final @Nullable CostedProgram message;
    private final boolean usesOldSelf;
    private final String fieldPath;
    private final String error;

    private CompiledRule(
            RuleDefinition definition,
            @Nullable CostedProgram program,
            @Nullable CostedProgram message,
            boolean usesOldSelf,
            String fieldPath,
            String error) {
        this.definition = definition;
        this.program = program;
        this.message = message;
        this.usesOldSelf = usesOldSelf;
        this.fieldPath = fieldPath;
        this.error = error;
    }

    /** A rule that does not compile, although its definition was checked, is an error of each value. */
    static CompiledRule of(RuleDefinition definition, RuleCompiler compiler, Structural schema) {
        try {
            boolean optional = definition.hasOptionalOldSelf();
            CelAbstractSyntaxTree rule = compiler.check(definition.rule(), optional);
            String text = definition.messageExpression();
            @Nullable
            CostedProgram message = text.isBlank() ? null : RuleCompiler.program(compiler.check(text, optional));
            String path = definition.fieldPath().isEmpty()
                    ? ""
                    : SchemaFieldPath.parse(definition.fieldPath(), schema, true)
                            .place()
                            .toString();
            return new CompiledRule(definition, RuleCompiler.program(rule), message, usesOldSelf(rule), path, "");
        } catch (CelValidationException | CelEvaluationException | IllegalArgumentException e) {
            return new CompiledRule(definition, null, null, false, "", "rule compile error: " + Failures.text(e));
        }
    }

    static boolean usesOldSelf(CelAbstractSyntaxTree rule) {
        return rule.getReferenceMap().values().stream()
                .anyMatch(reference -> reference.name().equals("oldSelf"));
    }

    /** Whether the type of a rule's result is the expected one. */
    static boolean isBoolean(CelAbstractSyntaxTree rule) {
        return rule.getResultType().equals(SimpleType.BOOL);
    }

    RuleDefinition definition() {
        return definition;
    }

    /** Whether the rule compares the value with the one before, so that it must hold for each change. */
    boolean usesOldSelf() {
        return usesOldSelf;
    }

    /** The field to which errors belong, below the value; empty for the value itself. */
    String fieldPath() {
        return fieldPath;
    }

    /** @throws RuleFailure if the rule cannot be computed for these values */
    boolean holds(CelVariableResolver variables, CostBudget budget) throws RuleFailure {
        if (program == null) {
            throw new RuleFailure(error, false, null);
        }
        try {
            return Boolean.TRUE.equals(program.eval(variables, budget));
        } catch (CostExceededException e) {
            throw new RuleFailure(Failures.text(e), true, e);
        } catch (CelEvaluationException e) {
            throw failure(e);
        }
    }

    /** The text for a value that breaks the rule. */
    String message(CelVariableResolver variables, CostBudget budget) {
        if (message != null) {
            try {
                String text = String.valueOf(message.eval(variables, budget)).strip();
                if (!text.isEmpty() && text.length() <= MAX_MESSAGE_BYTES && text.indexOf('\n') < 0) {
                    return text;
                }
            } catch (CelEvaluationException | CostExceededException e) {
                // As in Kubernetes, the fixed message replaces one that cannot be computed.
                return definition.message();
            }
        }
        return definition.message();
    }

    /** Why a rule could not be computed. */
    static final class RuleFailure extends Exception {
        private static final long serialVersionUID = 1;

        private final boolean tooExpensive;

        RuleFailure(String message, boolean tooExpensive, @Nullable Throwable cause) {
            super(message, cause);
            this.tooExpensive = tooExpensive;
        }

        /** Whether no other rule should run for the same object. */
        boolean isTooExpensive() {
            return tooExpensive;
        }
    }

    private RuleFailure failure(CelEvaluationException e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        // The library wraps the exceptions of functions.
        while (cause.getCause() != null && !(cause instanceof CelRuntimeException known && isKnown(known))) {
            cause = cause.getCause();
        }
        String text = Failures.text(cause);
        String title = definition.title();
        return switch (cause) {
            case CelIterationLimitExceededException _, CostExceededException _ ->
                new RuleFailure(
                        "'operation cancelled: actual cost limit exceeded': no further validation rules will be run due"
                                + " to call cost exceeds limit for rule: " + title,
                        true,
                        e);
            case CelOverloadNotFoundException _ ->
                new RuleFailure(
                        "'no such overload': call arguments did not match a supported operator, function or macro"
                                + " signature for rule: " + title,
                        false,
                        e);
            case CelDivideByZeroException _ -> new RuleFailure("division by zero evaluating rule: " + title, false, e);
            case CelNumericOverflowException _ ->
                new RuleFailure("integer overflow evaluating rule: " + title, false, e);
            case CelAttributeNotFoundException _ ->
                new RuleFailure(missing(text) + " evaluating rule: " + title, false, e);
            case CelIndexOutOfBoundsException _ ->
                new RuleFailure(text.toLowerCase(Locale.ROOT) + " evaluating rule: " + title, false, e);
            default -> new RuleFailure(text + " evaluating rule: " + title, false, e);
        };
    }

    private static boolean isKnown(CelRuntimeException exception) {
        return exception.getErrorCode() != CelErrorCode.INTERNAL_ERROR;
    }

    private static String missing(String text) {
        return text.startsWith("no such key") ? text : "no such key: " + text;
    }
}
