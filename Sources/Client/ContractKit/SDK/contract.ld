/* The machine of images of version 1 begins at the first word of the text. It cannot read the
   text, so the linker puts constants among the data. */
ENTRY(_start)
SECTIONS {
    .text 0x10000 : { KEEP(*(.start)) *(.text .text.*) }
    .data 0x28000 : { *(.rodata .rodata.* .srodata .srodata.* .data .data.* .sdata .sdata.* .got) }
    .bss : { *(.sbss .sbss.* .bss .bss.*) }
    heapStart = .;
    ASSERT(heapStart <= 0x2C000, "constants and global variables take more than 16384 bytes")
    /DISCARD/ : { *(.eh_frame .swift_modhash .swift1_autolink_entries swift5_entry) }
}
