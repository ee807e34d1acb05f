package dev.troupe.expression.admission;

/** An expression that cannot be compiled or evaluated, with the cause in Kubernetes' wording. */
public final class ExpressionException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final String detail;

    public ExpressionException(String detail) {
        super(detail, null, false, false);
        this.detail = detail;
    }

    public String detail() {
        return detail;
    }
}
