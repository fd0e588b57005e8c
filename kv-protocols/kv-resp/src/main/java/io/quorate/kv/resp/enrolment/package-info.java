/**
 * This front end's entry in the cluster's roster, which its subscribers and blocked clients belong to, and the removal
 * of the entries of front ends that are gone. One event loop owns this state.
 *
 * <p>{@code Absences} decides when a node's subscribers and blocked clients stop counting, and
 * {@code program.roster.Roster} removes them.
 */
@NullMarked
package io.quorate.kv.resp.enrolment;

import org.jspecify.annotations.NullMarked;
