package com.oracle.graal.pointsto.constraints;

import jdk.graal.compiler.core.common.PermanentBailoutException;

/**
 * Replaces the builder's class of this name, which ends the analysis at the first missing class or member. The analysis
 * records a bailout instead, continues with the other methods, and fails at its end with all that it recorded.
 */
public class UnresolvedElementException extends PermanentBailoutException {
    private static final long serialVersionUID = 1;

    public UnresolvedElementException(String message, Throwable cause) {
        super(cause, "%s", message);
    }
}
