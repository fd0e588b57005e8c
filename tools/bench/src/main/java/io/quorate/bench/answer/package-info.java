/**
 * The {@link Answer} with which a comparison begins. It is made of {@link Finding}s, each about one {@link Aspect} of
 * two {@link Candidate}s.
 */
@NullMarked
package io.quorate.bench.answer;

import org.jspecify.annotations.NullMarked;
