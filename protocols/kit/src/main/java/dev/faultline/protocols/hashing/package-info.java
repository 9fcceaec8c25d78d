/** Which member of a group a key belongs to, and how little of that changes with the members. */
@NullMarked
package dev.faultline.protocols.hashing;

import org.jspecify.annotations.NullMarked;
