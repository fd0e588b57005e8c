/** The conformance kit for stores of a transactional state machine: {@link TransactionalStoreTck}. */
@NullMarked
package io.quorate.testkit.store;

import org.jspecify.annotations.NullMarked;
