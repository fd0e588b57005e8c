/**
 * Admission control: what may be in flight, and what waits or is refused. Internal.
 *
 * <p>{@link io.quorate.runtime.admission.SendWindow} keeps the log short of unapplied commands,
 * {@link io.quorate.runtime.admission.PendingLimit} bounds the memory of those that wait, and
 * {@link io.quorate.api.internal.OverloadDetector} tells an overload from a burst.
 * {@link io.quorate.runtime.admission.AdmissionQueue} combines them for single attempts, whose callers take turns in a
 * {@code FairQueue}, and the {@code session.Submitter} for commands that are retried.
 */
@NullMarked
package io.quorate.runtime.admission;

import org.jspecify.annotations.NullMarked;
