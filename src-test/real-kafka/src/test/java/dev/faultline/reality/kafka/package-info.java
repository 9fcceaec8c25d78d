/** Measures a real Kafka cluster on the loopback interface while its processes fail. */
@NullMarked
package dev.faultline.reality.kafka;

import org.jspecify.annotations.NullMarked;
