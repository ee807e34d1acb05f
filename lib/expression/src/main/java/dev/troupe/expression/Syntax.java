package dev.troupe.expression;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.parser.CelParser;

/** Parses expressions. */
public final class Syntax {
    private static final String PREFIX = "Syntax error: ";

    private Syntax() {}

    /** @throws CelValidationException whose messages begin with "Syntax error", as those of Kubernetes do */
    public static CelAbstractSyntaxTree parse(CelParser parser, String expression) throws CelValidationException {
        CelValidationResult result = parser.parse(expression);
        if (result.hasError()) {
            throw new CelValidationException(
                    result.getSource(),
                    result.getErrors().stream().map(Syntax::prefixed).toList());
        }
        return result.getAst();
    }

    private static CelIssue prefixed(CelIssue issue) {
        return issue.getMessage().startsWith(PREFIX)
                ? issue
                : CelIssue.formatError(issue.getSourceLocation(), PREFIX + issue.getMessage());
    }
}
