package dev.troupe.placement.device;

import dev.troupe.expression.admission.ExpressionException;
import dev.troupe.expression.cost.CostBudget;
import dev.troupe.expression.device.DeviceSelector;
import dev.troupe.expression.device.DeviceSelectors;
import java.util.List;

/**
 * The work that one attempt for a pod may take, while all other pods wait. It counts steps and not time, so a busy machine decides
 * as an idle one does. A step is about one check of one device.
 */
final class SearchBudget {
    static final String EXHAUSTED = "timed out trying to allocate devices";

    private static final long STEPS_A_NODE = 500_000;
    private static final long STEPS = 5_000_000;

    /** In steps. The selectors' own limit counts only what is in their expressions. */
    private static final long EVALUATION = 20;

    private final CostBudget selectors = CostBudget.ofDeviceSelectors();
    private long left = STEPS;
    private long leftOnNode;

    void nextNode() {
        leftOnNode = STEPS_A_NODE;
    }

    /** @throws AllocationException if too many steps were taken */
    void spend(long steps) {
        left -= steps;
        leftOnNode -= steps;
        if (left < 0 || leftOnNode < 0) {
            throw AllocationException.onThisNode(EXHAUSTED);
        }
    }

    /**
     * Whether all selectors accept a device.
     *
     * @param kind with {@code owner}, whose selectors they are, for messages
     * @throws AllocationException if one fails, or all have cost too much
     */
    boolean matches(OfferedDevice device, List<String> expressions, String kind, Object owner) {
        for (int i = 0; i < expressions.size(); i++) {
            Boolean known = device.verdict(expressions.get(i));
            if (!(known != null
                    ? known
                    : evaluate(device, expressions.get(i), kind + ' ' + owner + ": selector #" + i))) {
                return false;
            }
        }
        return true;
    }

    private boolean evaluate(OfferedDevice device, String expression, String name) {
        spend(EVALUATION);
        DeviceSelector selector;
        try {
            selector = DeviceSelectors.compile(expression);
        } catch (ExpressionException e) {
            throw AllocationException.fatal(name + ": CEL compile error: " + e.detail());
        }
        try {
            return device.evaluate(expression, selector, selectors);
        } catch (ExpressionException e) {
            throw selectors.isExhausted()
                    ? AllocationException.onThisNode(EXHAUSTED)
                    : AllocationException.fatal(name + ": CEL runtime error: " + e.detail());
        }
    }
}
