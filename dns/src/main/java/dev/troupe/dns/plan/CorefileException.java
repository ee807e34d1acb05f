package dev.troupe.dns.plan;

/** A configuration cannot be used. */
public final class CorefileException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final transient Remark remark;

    CorefileException(Remark remark) {
        super(remark.toString());
        this.remark = remark;
    }

    public Remark remark() {
        return remark;
    }
}
