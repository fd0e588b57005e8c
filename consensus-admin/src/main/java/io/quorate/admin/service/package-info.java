/** The answers to the calls of operators, for any group, whatever carries the calls. */
@NullMarked
package io.quorate.admin.service;

import org.jspecify.annotations.NullMarked;
