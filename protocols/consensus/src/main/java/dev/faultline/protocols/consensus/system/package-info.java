/** Consensus by groups as a system under test: its name, budget and recovery bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.consensus.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
