package org.bandeng.ops.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.ops.DiskMonitor;
import org.bandeng.ops.DiskSpace;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/** Lets the inbox warn before the disk of the data directory is full. */
@ControllerAdvice
@RequiredArgsConstructor
class DiskWarningAdvice {

    private final DiskMonitor disk;

    @ModelAttribute("diskSpace")
    DiskSpace diskSpace() {
        return disk.space();
    }
}
