/** Which member of a group a key belongs to, and how little of that changes with the members. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.hashing;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
