/** The controller quorum: broker sessions, ISR changes and leader election (KIP-631, KIP-966). */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.controller;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
