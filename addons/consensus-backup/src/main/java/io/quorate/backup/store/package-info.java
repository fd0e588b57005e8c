/** Where backups are kept: the contract of object stores, and the store in a folder. Internal. */
@NullMarked
package io.quorate.backup.store;

import org.jspecify.annotations.NullMarked;
