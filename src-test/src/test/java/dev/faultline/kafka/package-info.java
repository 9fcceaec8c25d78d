/** Tests of whole Kafka clusters. */
@NullMarked
package dev.faultline.kafka;

import org.jspecify.annotations.NullMarked;
