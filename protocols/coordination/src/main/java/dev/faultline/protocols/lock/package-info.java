/** Locks on a coordination service, with fencing tokens: messages, client, rules, flaws, name. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.lock;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
