package io.rowlock.testkit;

/**
 * The model of how a power loss damages unsynced data.
 *
 * @param namesInAnyOrder whether it may keep a later change of a directory and undo an earlier one. File systems with a
 *     journal keep them in order; POSIX promises nothing.
 * @param tornAnywhere whether any number of bytes may be missing before the end of a sector. Where there are only a
 *     few, they are indistinguishable from zeros that a program wrote in data that was corrupted later.
 */
public record PowerLoss(boolean namesInAnyOrder, boolean tornAnywhere) {

    /** The behavior of real machines. */
    public static final PowerLoss USUAL = new PowerLoss(false, false);

    /** The worst possible behavior. */
    public static final PowerLoss WORST = new PowerLoss(true, true);
}
