// A plugin for QEMU 7 and 8. It follows a thread from one call of the system call MARK to the next. Then it appends a line to the file
// in TRACE_FILE: the number of instructions, a hash of their addresses, and a hash of the addresses that they have read and written.
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

// Debian has no header for plugins.
void qemu_plugin_register_vcpu_tb_trans_cb(uint64_t plugin, void *callback);
void qemu_plugin_register_vcpu_syscall_cb(uint64_t plugin, void *callback);
void qemu_plugin_register_vcpu_insn_exec_cb(void *instruction, void *callback, int flags, uint64_t argument);
void qemu_plugin_register_vcpu_mem_cb(void *instruction, void *callback, int flags, int accesses, void *argument);
size_t qemu_plugin_tb_n_insns(void *block);
void *qemu_plugin_tb_get_insn(void *block, size_t index);
uint64_t qemu_plugin_insn_vaddr(void *instruction);
int qemu_plugin_version = 1;

enum { MARK = 31000, READS_AND_WRITES = 3, NOBODY = -1 };

static int followed = NOBODY;
static uint64_t instructions, path, memory;

static uint64_t mixed(uint64_t hash, uint64_t address) {
  hash = (hash ^ address) * 0x9e3779b97f4a7c15;
  return hash ^ (hash >> 32);
}

static void on_instruction(int thread, uint64_t address) {
  if (thread != followed) return;
  instructions++;
  path = mixed(path, address);
}

static void on_access(int thread, uint32_t kind, uint64_t address) {
  if (thread == followed) memory = mixed(memory, address);
}

static void on_translation(uint64_t plugin, void *block) {
  for (size_t i = 0; i < qemu_plugin_tb_n_insns(block); i++) {
    void *instruction = qemu_plugin_tb_get_insn(block, i);
    qemu_plugin_register_vcpu_insn_exec_cb(instruction, on_instruction, 0, qemu_plugin_insn_vaddr(instruction));
    qemu_plugin_register_vcpu_mem_cb(instruction, on_access, 0, READS_AND_WRITES, NULL);
  }
}

static void on_system_call(uint64_t plugin, int thread, int64_t number) {
  if (number != MARK) return;
  if (followed == NOBODY) {
    instructions = path = memory = 0;
    followed = thread;
    return;
  }
  followed = NOBODY;
  FILE *file = fopen(getenv("TRACE_FILE"), "a");
  fprintf(file, "%" PRIu64 " %" PRIx64 " %" PRIx64 "\n", instructions, path, memory);
  fclose(file);
}

int qemu_plugin_install(uint64_t plugin) {
  qemu_plugin_register_vcpu_tb_trans_cb(plugin, on_translation);
  qemu_plugin_register_vcpu_syscall_cb(plugin, on_system_call);
  return 0;
}
