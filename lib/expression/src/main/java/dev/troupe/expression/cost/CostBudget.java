package dev.troupe.expression.cost;

/**
 * What the expressions for one object may still cost together.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#resource-constraints">Resource constraints</a>
 */
public final class CostBudget {
    /** The limit of each single expression. */
    static final long ONE_EXPRESSION = 1_000_000;

    private static final long ALL = 10_000_000;
    private static final long MATCH_CONDITIONS = ALL / 4;

    private long left;

    private CostBudget(long left) {
        this.left = left;
    }

    /** Returns a new budget for the rules of an object or of a policy. */
    public static CostBudget ofRules() {
        return new CostBudget(ALL);
    }

    /** Returns a new budget for the match conditions of a webhook or policy. */
    public static CostBudget ofMatchConditions() {
        return new CostBudget(MATCH_CONDITIONS);
    }

    /**
     * Returns a new budget for the selectors of a pod's claims in one attempt to schedule it, while other pods wait.
     */
    public static CostBudget ofDeviceSelectors() {
        return new CostBudget(2 * ONE_EXPRESSION);
    }

    /** Whether nothing else may run. */
    public boolean isExhausted() {
        return left < 0;
    }

    /** @throws CostExceededException if the expressions have cost more than they may */
    void spend(double cost) {
        left = cost > left ? -1 : left - (long) cost;
        if (isExhausted()) {
            throw new CostExceededException(CostExceededException.ALL);
        }
    }
}
