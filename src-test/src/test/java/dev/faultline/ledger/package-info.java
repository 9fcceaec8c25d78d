/** The figures about clients, compared with a reference and with each other. */
@NullMarked
package dev.faultline.ledger;

import org.jspecify.annotations.NullMarked;
