/**
 * File handling that Quorate's modules share. It depends on no library, and is not part of the
 * contracts for engines, transports, storages or state machines.
 */
@NullMarked
package io.quorate.api.support;

import org.jspecify.annotations.NullMarked;
